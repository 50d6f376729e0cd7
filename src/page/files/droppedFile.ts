/**
 * Handles files dropped or pasted on the page: runs, lessons, students' results, and texts that
 * describe a deployment. A folder or an archive becomes a project on a lab's machine, and otherwise
 * opens in Test.
 */
import { REPLAY_BYTES_MAX } from '../../model/protocol/limits.ts';
import { withoutBinaries } from './binaryFiles.ts';
import { takeResultFiles } from './resultFiles.ts';
import { isJsonFile } from '../../model/formats/jsonFile.ts';
import { notifyTooLarge } from '../store/notices.ts';
import { openJson } from './openJson.ts';
import { decodeFile, decodeText } from '../../model/formats/decodeText.ts';
import { acceptsProject } from '../store/terminal/acceptsProject.ts';
import { ARCHIVE_SUFFIX } from './project/ProjectEntry.ts';
import { sourceOfArchive, sourceOfDrop, type ProjectSource } from './project/ProjectSource.ts';
import { testProjects } from './project/testProjects.ts';
import { layoutStore } from '../store/layout.ts';
import { testStore } from '../store/test/test.ts';
import { nameOfPasted } from './fileNames.ts';
import type { Workspace } from '../store/session/session.ts';

/** Matches JSON logs of Valkey and Docker, the output of kubectl, and Sentinel's reply to `--json`. */
const SERVER_JSON = /\{\s*"(?:pid|log|apiVersion)"\s*:|"ip"\s*:[^{}]*"runid"\s*:/;
const SAMPLE_BYTES = 512;

async function isServerJson(file: Blob): Promise<boolean> {
  const sample = await file.slice(0, SAMPLE_BYTES).arrayBuffer();
  return SERVER_JSON.test(decodeText(new Uint8Array(sample)));
}

/**
 * Opens files that were dropped on the page. Text files that are dropped together are treated as
 * describing one deployment.
 */
export async function dropFiles(workspace: Workspace, files: readonly File[]): Promise<void> {
  // The class table asks for the results in an archive to be extracted.
  const takesArchives = layoutStore.getState().dialog !== 'classTable';
  const archives = files.filter(({ name }) => takesArchives && ARCHIVE_SUFFIX.test(name));
  const projects = archives.map(sourceOfArchive);
  if (acceptsProject(workspace.session) && archives.length === files.length)
    return addToLab(workspace, projects);
  const texts: File[] = [];
  const readable = await withoutBinaries(files.filter((file) => !archives.includes(file)));
  if (await takeResultFiles(readable)) return;
  for (const file of readable) {
    if ((await isJsonFile(file)) && !(await isServerJson(file))) await openJson(workspace, file);
    else if (file.size > REPLAY_BYTES_MAX)
      notifyTooLarge('fileTooLarge', file.name, file.size, REPLAY_BYTES_MAX);
    else texts.push(file);
  }
  if (texts.length + projects.length === 0) return;
  const read = texts.map(async (file) => ({
    name: sourceOf(file, texts),
    text: decodeFile(new Uint8Array(await file.arrayBuffer()), file.name),
  }));
  await testProjects(workspace, projects, await Promise.all(read));
}

/** Opens a pasted text as a file. @param name the name of the first pasted text */
export function dropText(workspace: Workspace, text: string, name: string): Promise<void> {
  const before = testStore.getState().ofFiles?.source?.files.given ?? [];
  return dropFiles(workspace, [new File([text], nameOfPasted(before, name))]);
}

/** Adds dropped folders to the lab, or else tests their files. */
export function dropEntries(
  workspace: Workspace,
  entries: readonly FileSystemEntry[],
): Promise<void> {
  return (acceptsProject(workspace.session) ? addToLab : testProjects)(workspace, [
    sourceOfDrop(entries),
  ]);
}

async function addToLab(workspace: Workspace, sources: readonly ProjectSource[]): Promise<void> {
  const { importProject } = await import('./project/importProject.ts');
  for (const source of sources) await importProject(workspace, source);
}

/**
 * A browser does not reveal a file's folder, and a text replaces an earlier one with the same source.
 * Files with the same name therefore get numbered folders.
 */
function sourceOf(file: File, all: readonly File[]): string {
  const alike = all.filter(({ name }) => name === file.name);
  return alike.length > 1 ? `#${alike.indexOf(file) + 1}/${file.name}` : file.name;
}
