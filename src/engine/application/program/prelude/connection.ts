/** The part of the prelude that keeps a Redis client's status, emits its events and sends its commands. */
import { REFUSED_EVENTS, UNAPPLIED_EVENTS } from '../../../../formats/program/ioredis.table.ts';

/** A client without listeners has no connection of its own, and counts as ready after this time. */
const CONNECT_MS = 10;
/** The mean of the first delay of ioredis's `retryStrategy`. */
const RECONNECT_MS = 150;
/** ioredis's error for a command that it may not queue. */
export const OFFLINE = "Stream isn't writeable and enableOfflineQueue options is false";

export const CONNECTION = `
  const CLOSED = 'Connection is closed.';
  const listening = new Map();
  const emit = ({ owner }, event, args = []) => {
    if (event !== 'error' || owner.listenerCount(event) > 0) runTask(() => owner.emit(event, ...args));
  };
  const beginConnecting = (state) => Object.assign(state, { status: 'connecting', isReadyPending: true, connectMs: Date.now() });
  const becomeReady = (state) => {
    state.isReadyPending = false;
    state.attempts = 0;
    for (const status of ['connect', 'ready']) if (state.status !== 'end') emit(state, (state.status = status));
    state.onConnected?.(true);
  };
  const statusOf = (state) => {
    if (state.isReadyPending && !listening.has(state.client) && Date.now() >= state.connectMs + ${CONNECT_MS}) becomeReady(state);
    return state.status;
  };
  const endClient = (state, target) => {
    tell({ type: 'disconnect', client: state.client, target });
    Object.assign(state, { status: 'end', isReadyPending: false });
    state.onConnected?.(false);
    if (listening.delete(state.client)) Promise.resolve().then(() => ['close', 'end'].forEach((event) => emit(state, event)));
  };
  // Makes the calls of retryStrategy that ioredis would have made by now, and ends the client if it gives up.
  const noteLost = (state) => {
    const { retryStrategy } = state.owner.options;
    if (state.isCluster || retryStrategy === undefined || state.status === 'end') return;
    if (state.attempts === 0) state.retryMs = Date.now();
    while (state.retryMs <= Date.now()) {
      const delayMs = typeof retryStrategy === 'function' ? retryStrategy(++state.attempts) : null;
      if (typeof delayMs !== 'number') return endClient(state);
      state.retryMs += delayMs >= 1 ? delayMs : 1;
    }
  };
  const onEvent = ({ client, event, args }) => {
    const state = listening.get(client);
    if (state === undefined) return;
    if (event.endsWith('message')) return emit(state, event, args);
    if (event === 'ready') return void (state.isReadyPending && becomeReady(state));
    // ioredis's Cluster replaces a lost connection without an event.
    if (state.isCluster) return;
    if (event === 'error') return emit(state, event, [new Error(args[0])]);
    runTask(() => noteLost(state));
    if (state.status === 'end') return;
    Object.assign(state, { status: 'reconnecting', isReadyPending: true });
    state.onConnected?.(false);
    emit(state, 'close');
    emit(state, 'reconnecting', args.map(Number));
  };
  const listen = (state, target) => {
    if (!isInstance || listening.has(state.client) || /end|wait/.test(statusOf(state))) return;
    listening.set(state.client, state);
    tell({ type: 'listen', client: state.client, target });
  };
  // Returns whether the client keeps the listener.
  const prepareListener = (client, event) => {
    if (isListed('${REFUSED_EVENTS.join()}', String(event))) refuse('The event ' + event + ' is not available. Use ' + event.slice(0, -6) + ', which has text.');
    if (isListed('${UNAPPLIED_EVENTS.join()}', String(event))) return noteUnapplied(event, 'event'), true;
    // A request's connections end with it, and their errors reach its commands.
    if (event === 'error' && client[STATE].client > 0) return false;
    if (!isInstance && isLoaded && event !== 'error') refuse('Events need a long-running program. Add this listener in a function named start.');
    listen(client[STATE], client[TARGET]);
    return true;
  };
  const connectClient = async (client) => {
    const state = client[STATE];
    if (/^(?:connect|ready)/.test(statusOf(state))) throw new Error('Redis is already connecting/connected');
    beginConnecting(state);
    listen(state, client[TARGET]);
    if (!isInstance && !isLoaded) return becomeReady(state);
    const isConnected = isInstance
      ? await new Promise((resolve) => (state.onConnected = resolve))
      : await call('command', { client: state.client, target: client[TARGET], commands: [['ping']] }, (result) => ((state.lastId = result.id), !result.error));
    if (!isConnected) throw callError(new Error(CLOSED), state.lastId);
    if (state.isReadyPending) becomeReady(state);
    await Promise.all(state.subscribed.map(([method, name]) => client[method](name)));
  };
  // connect restores these subscriptions after disconnect.
  const noteSubscribed = (state, [method, ...names]) => {
    const kind = method.replace('un', '');
    state.subscribed = state.subscribed.filter(([own, name]) => own !== kind || (names.length > 0 && !names.includes(name)));
    if (kind === method) state.subscribed.push(...names.map((name) => [kind, name]));
  };

  // While a client reconnects in order to resend, its commands wait in order. Each keeps its caller and line.
  const holdCommand = (state, fields, onResult) => {
    if (state.held === null) {
      state.held = [];
      const ms = state.isCluster ? state.owner.options.retryDelayOnFailover : state.attempts > 0 ? state.retryMs - Date.now() : ${RECONNECT_MS};
      begin('sleep', { ms, stack: fields.stack, isReconnect: true }, () => {
        const { held } = state;
        state.held = null;
        for (const resume of held) resume();
      });
    }
    const own = caller;
    state.held.push(() => ((caller = own), dispatch(state, fields, onResult)));
  };
  const dispatch = (state, fields, onResult) => {
    if (state.status === 'end') return onResult({ error: CLOSED });
    if (state.held !== null) return holdCommand(state, fields, onResult);
    begin('command', fields, (result) => {
      const isLost = !result.isReply && /^(?:Connection is closed|connect E)/.test(result.error ?? '');
      if (isLost) runTask(() => noteLost(state));
      else if (result.error === undefined || result.isReply) {
        state.attempts = 0;
        if (state.isReadyPending && state.status !== 'reconnecting') becomeReady(state);
      }
      if (result.mayResend && state.status !== 'end') holdCommand(state, { ...fields, isResent: true }, onResult);
      else onResult({ ...result, hasGivenUp: isLost && state.status !== 'end' && !state.isCluster && state.owner.options.maxRetriesPerRequest === 0 });
    });
  };
  // Returns the error with which ioredis rejects a command without sending it.
  const findRejection = (state, [name = '']) => {
    const { enableOfflineQueue, protocol } = state.owner.options;
    if (protocol === 2 && !state.isCluster && state.subscribed.length > 0 && !/subscribe$|^ping$/i.test(name))
      return 'Connection in subscriber mode, only subscriber commands may be used';
    if (enableOfflineQueue || /ready|end/.test(statusOf(state))) return undefined;
    return state.isCluster ? "Cluster isn't ready and enableOfflineQueue options is false" : "${OFFLINE}";
  };
  const send = (state, fields, read) => {
    refuseAtTopLevel();
    if (state.status === 'wait') listen(beginConnecting(state), fields.target);
    const rejection = findRejection(state, fields.commands[0] ?? []);
    // A fault can cause this rejection only in a client that was connected, or that other callers share.
    const isMistake = state.status === 'ready' || (state.status === 'connecting' && state.creator === caller);
    if (rejection !== undefined && isMistake) return Promise.resolve({ error: rejection }).then(read);
    const { promise, resolve, reject } = Promise.withResolvers();
    const all = { client: state.client, options: state.commandOptions, stack: new Error().stack, rejection, ...fields };
    dispatch(state, all, (result) => {
      if (--state.open === 0) state.onDrained?.();
      try { resolve(read(result)); } catch (error) { reject(error); }
    });
    state.open++;
    return promise;
  };`;
