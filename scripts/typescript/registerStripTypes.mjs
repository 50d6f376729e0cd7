/** `node --import ./scripts/typescript/registerStripTypes.mjs` lets Node load the project's TypeScript. */
import { register } from 'node:module';

register('./stripTypes.mjs', import.meta.url);
