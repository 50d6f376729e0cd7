/**
 * Measures the memory of a Chromium page and its workers, in MB after garbage collection, including
 * buffers.
 */

/** @typedef {(method: string) => Promise<any>} Ask one command of the DevTools protocol, without parameters */

/** @param {Ask} ask */
export async function usedMb(ask) {
  await ask('HeapProfiler.collectGarbage');
  return allocatedMb(ask);
}

/**
 * Returns the memory in use, including garbage that has not been collected yet.
 *
 * @param {Ask} ask
 */
export async function allocatedMb(ask) {
  const { usedSize, backingStorageSize } = await ask('Runtime.getHeapUsage');
  return Math.round((usedSize + backingStorageSize) / 1e5) / 10;
}

/**
 * Returns a function that sends DevTools commands to the page's worker. Playwright has sessions
 * only for pages, so the worker's messages are tunnelled through the page's session.
 *
 * @param {import('@playwright/test').CDPSession} session the page's session
 * @param {number} earlier the number of workers that the page started before the worker to attach
 *   to
 * @returns {Promise<Ask>}
 */
export async function askWorker(session, earlier = 0) {
  /** @type {Map<number, (result: unknown) => void>} */
  const waiting = new Map();
  session.on('Target.receivedMessageFromTarget', ({ message }) => {
    const { id, result } = JSON.parse(message);
    waiting.get(id)?.(result);
  });
  let seen = 0;
  /** @type {Promise<string>} */
  const attached = new Promise((resolve) =>
    session.on('Target.attachedToTarget', ({ sessionId, targetInfo }) => {
      // Skip the service worker.
      if (targetInfo.type === 'worker' && seen++ === earlier) resolve(sessionId);
    }),
  );
  await session.send('Target.setAutoAttach', {
    autoAttach: true,
    waitForDebuggerOnStart: false,
    flatten: false,
  });
  const sessionId = await attached;
  let id = 0;
  return (method) =>
    new Promise((resolve, reject) => {
      waiting.set(++id, resolve);
      const message = JSON.stringify({ id, method });
      session.send('Target.sendMessageToTarget', { sessionId, message }).catch(reject);
    });
}
