/** The part of the prelude that defines the modules, and refuses the other parts of Node.js by name. */
import { MISSING_GLOBALS, MISSING_MODULES } from '../missingNames.table.ts';

export const MODULES = `
  const findAdvice = (table, name) => table.find(([pattern]) => new RegExp('^(?:' + pattern + ')$').test(name))[1];
  // Any other export is a function that refuses its call.
  const moduleOf = (name, exports, adviceFor = () => '') => {
    const module = new Proxy(exports, {
      get: (_, key) => key === 'default' ? module : key in exports || typeof key !== 'string' || /^(?:then|toJSON|__esModule)$/.test(key)
        ? exports[key]
        : function () { refuse(name + '.' + key + ' is not available.' + adviceFor(key)); },
    });
    return module;
  };
  const crypto = moduleOf('crypto', { randomUUID }, (key) => /hash/i.test(key)
    ? " For a script's SHA-1, use redis.script('LOAD', lua)."
    : ' Use crypto.randomUUID() or Math.random().');
  const wait = (ms = 1, value) => sleep(ms).then(() => value);
  const modules = new Map([
    ['ioredis', moduleOf('ioredis', Redis)],
    ['crypto', crypto],
    ['events', moduleOf('events', EventEmitter)],
    ['timers', moduleOf('timers', { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate })],
    ['timers/promises', moduleOf('timers/promises', { setTimeout: wait, setImmediate: (value) => wait(1, value) })],
    ['perf_hooks', moduleOf('perf_hooks', { performance })],
  ]);
  const require = (given) => {
    const name = String(given).replace(/^node:/, '');
    return modules.get(name) ?? refuse("The module '" + given + "' is not available. " + findAdvice(${JSON.stringify(MISSING_MODULES)}, name));
  };
  const refuseGlobal = (name) => {
    const error = new ReferenceError("'" + name + "' is not available. " + findAdvice(${JSON.stringify(MISSING_GLOBALS)}, name));
    ask('refused', { text: String(error) });
    throw error;
  };
  Object.assign(globalThis, { crypto, require });`;
