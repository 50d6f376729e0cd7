/**
 * Validates one untrusted simulation input (a command, fault or other user action) field by field.
 * It is a separate module so that it can be loaded only when a run has inputs.
 */
import { FAULT_TYPES } from '../../protocol/faults/faults.table.ts';
import { GIVEN_BYTES_MAX, GIVEN_FILES_MAX } from '../../protocol/limits.ts';
import type { UploadedFile, WorldInput } from '../../protocol/WorldInput.ts';
import type { Checker } from './Checker.ts';
import { checkCrash } from './checkCrash.ts';
import { readFault } from './checkFault.ts';
import { checkProcessAdd } from './checkProcessAdd.ts';
import { keepWithin } from './keepWithin.ts';
import { checkArgv, checkWorkload } from './checkSetup.ts';

const TYPES = [
  'console.command',
  'console.interrupt',
  'files.give',
  'process.add',
  'process.crash',
  'workload.set',
  ...FAULT_TYPES,
] as const satisfies readonly WorldInput['type'][];

/** Maximum number of redis-cli consoles in a run, which is more than the UI ever opens. */
const CONSOLES_MAX = 16;

export function readInput(check: Checker, input: unknown, nodeCount: number): WorldInput {
  const given = check.record(input, 'input');
  const type = check.choice(given['type'], 'input.type', TYPES);
  switch (type) {
    case 'console.interrupt': {
      const console = check.whole(given['console'], 'console', 0, CONSOLES_MAX - 1);
      if (given['how'] === undefined) return { type, console };
      return { type, console, how: check.choice(given['how'], 'how', ['stop', 'continue']) };
    }
    case 'console.command':
      return {
        type,
        console: check.whole(given['console'], 'console', 0, CONSOLES_MAX - 1),
        node: check.whole(given['node'], 'node', 0, nodeCount - 1),
        argv: checkArgv(check, given['argv']),
        follow: check.flag(given['follow'], 'follow'),
      };
    case 'files.give': {
      const node = check.whole(given['node'], 'node', 0, nodeCount - 1);
      return { type, node, files: readFiles(check, given['files']) };
    }
    case 'process.add':
      return checkProcessAdd(check, given, nodeCount);
    case 'process.crash':
      return checkCrash(check, given, nodeCount);
    case 'workload.set':
      return { type, workload: checkWorkload(check, given['workload']) };
    default:
      return readFault(check, type, given, nodeCount);
  }
}

const NAME_CHARS_MAX = 255;

function readFiles(check: Checker, files: unknown): readonly UploadedFile[] {
  let left = GIVEN_BYTES_MAX;
  keepWithin(check, 'tooManyFiles', 'files', files);
  return check.list(files, 'files', 1, GIVEN_FILES_MAX).map((file) => {
    const given = check.record(file, 'files');
    const name = check.text(given['name'], 'files.name', NAME_CHARS_MAX);
    if (name === '' || name.includes('/'))
      check.refuse('badFileName', 'A file name must not be empty or include a folder.', { name });
    if (typeof given['text'] === 'string')
      keepWithin(check, 'givenBytes', 'files.text', GIVEN_BYTES_MAX - left + given['text'].length);
    const text = check.bytes(given['text'], 'files.text', left);
    left -= text.length;
    return { name, text };
  });
}
