import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

let loaded: Promise<void> | undefined;

/** Lets this thread run applications. Further calls do nothing. */
export function loadQuickJsInNode(): Promise<void> {
  return (loaded ??= import('./loadQuickJs.ts').then(({ loadQuickJs }) =>
    loadQuickJs(readFileSync(wasmPath())),
  ));
}

/** The package has no dependencies, so its build copies the file beside the bundle. */
function wasmPath(): string {
  const bundled = join(import.meta.dirname, 'quickjs.wasm');
  if (existsSync(bundled)) return bundled;
  return createRequire(import.meta.filename).resolve('@jitl/quickjs-wasmfile-release-sync/wasm');
}
