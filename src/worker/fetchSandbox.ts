import wasmUrl from '@jitl/quickjs-wasmfile-release-sync/wasm?url';
import { loadSandbox } from '../sandbox/loadSandbox.ts';

let loaded: Promise<void> | undefined;

/** Lets this worker run applications. After a failure, the next call tries again. */
export function fetchSandbox(): Promise<void> {
  return (loaded ??= fetch(wasmUrl)
    .then((response) => response.arrayBuffer())
    .then(loadSandbox)
    .catch((error: unknown) => {
      loaded = undefined;
      throw error;
    }));
}
