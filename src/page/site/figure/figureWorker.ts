/** All figures of a page share one worker, which runs a separate simulation for each. */
import { trustOwnScripts } from '../../app/startup/trustOwnScripts.ts';
import type { WorkerPort } from '../../store/link/WorkerLink.ts';

const { root = '', worker: workerPath = '' } = document.body.dataset;
trustOwnScripts(root);
const worker = new Worker(root + workerPath, { type: 'module' });
const hasFailed = new Promise<ErrorEvent>((resolve) => (worker.onerror = resolve));

/** Asks the worker for another simulation. */
export function connectFigure(): WorkerPort {
  const { port1, port2 } = new MessageChannel();
  worker.postMessage('connect', [port2]);
  const port: WorkerPort = {
    postMessage: (message, transfer) => port1.postMessage(message, transfer),
    onmessage: null,
    onerror: null,
  };
  port1.onmessage = (event) => port.onmessage?.(event);
  void hasFailed.then((event) => port.onerror?.(event));
  return port;
}
