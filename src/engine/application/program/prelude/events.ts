/** The part of the prelude that defines the `EventEmitter` of Node.js, on which the Redis client builds. */

export const EVENTS = `
  const LISTENERS = Symbol();
  const entriesOf = (emitter) => (emitter[LISTENERS] ??= { all: [], max: 10 });
  const addListener = (emitter, event, listener, isOnce, isFirst) => {
    if (typeof listener !== 'function') throw new TypeError('on needs the name of an event and a function.');
    if (emitter[STATE] && !prepareListener(emitter, event)) return emitter;
    entriesOf(emitter).all[isFirst ? 'unshift' : 'push']({ event, listener, isOnce });
    return emitter;
  };
  class EventEmitter {
    on(event, listener) { return addListener(this, event, listener); }
    once(event, listener) { return addListener(this, event, listener, true); }
    prependListener(event, listener) { return addListener(this, event, listener, false, true); }
    prependOnceListener(event, listener) { return addListener(this, event, listener, true, true); }
    off(event, listener) {
      if (typeof listener !== 'function') throw new TypeError('off needs the name of an event and its listener.');
      const { all } = entriesOf(this);
      const at = all.findLastIndex((one) => one.event === event && one.listener === listener);
      if (at >= 0) all.splice(at, 1);
      return this;
    }
    removeAllListeners(event) {
      entriesOf(this).all = entriesOf(this).all.filter((one) => one.event !== (event ?? one.event));
      return this;
    }
    emit(event, ...args) {
      const entries = entriesOf(this);
      const called = entries.all.filter((one) => one.event === event);
      if (called.length === 0 && event === 'error') throw args[0] instanceof Error ? args[0] : new Error('Unhandled error. (' + args[0] + ')');
      for (const one of called) {
        if (one.isOnce) entries.all = entries.all.filter((each) => each !== one);
        one.listener.apply(this, args);
      }
      return called.length > 0;
    }
    listeners(event) { return entriesOf(this).all.filter((one) => one.event === event).map((one) => one.listener); }
    listenerCount(event) { return this.listeners(event).length; }
    eventNames() { return [...new Set(entriesOf(this).all.map((one) => one.event))]; }
    setMaxListeners(max) { return (entriesOf(this).max = max), this; }
    getMaxListeners() { return entriesOf(this).max; }
    static once(emitter, event) {
      return new Promise((resolve, reject) => {
        const onValue = (...args) => (emitter.off('error', onError), resolve(args));
        const onError = (error) => (emitter.off(event, onValue), reject(error));
        emitter.once(event, onValue);
        if (event !== 'error') emitter.once('error', onError);
      });
    }
  }
  const emitterMethods = EventEmitter.prototype;
  Object.assign(emitterMethods, { addListener: emitterMethods.on, removeListener: emitterMethods.off, rawListeners: emitterMethods.listeners });
  EventEmitter.EventEmitter = EventEmitter;`;
