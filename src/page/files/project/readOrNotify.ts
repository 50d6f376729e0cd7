import { endNotice, notify } from '../../store/notices.ts';
import { ENTRIES_MAX, TAR_BYTES_MAX, TAR_KEPT_BYTES_MAX } from './ProjectEntry.ts';
import type { ProjectRules } from './ProjectRules.ts';
import type { ProjectSource } from './ProjectSource.ts';
import { readSource, type ImportedProject } from './readProject.ts';

const MIB = 2 ** 20;

/** Reads a project for the lab or for Test. Returns null if the user cancels, or after a notice of refusal. */
export async function readOrNotify(
  source: ProjectSource,
  rules: ProjectRules,
): Promise<ImportedProject | null> {
  notify('projectReading');
  const project = await readSource(source, rules);
  endNotice('action');
  if (project.ok) {
    endNotice('file');
    return project.value;
  }
  if (project.error === 'cancelled') return null;
  notify(`fileProject_${project.error}`, 'bad', {
    files: rules.filesMax,
    mb: rules.bytesMax / MIB,
    entries: ENTRIES_MAX,
    tarMb: TAR_BYTES_MAX / MIB,
    tarTextMb: TAR_KEPT_BYTES_MAX / MIB,
  });
  return null;
}
