/** Importing this file lets a test run applications, as some built-in lessons and scenarios do. */
import { loadSandboxInNode } from '../../src/sandbox/loadSandboxInNode.ts';

await loadSandboxInNode();
