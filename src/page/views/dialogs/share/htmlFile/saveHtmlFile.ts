import type { T } from '../../../../../text/i18n/translate.ts';
import { findSiteFile } from '../../../../../text/search/findSiteFile.ts';
import { download } from '../../../../files/download.ts';
import { lessonFileName } from '../../../../files/lessonFileName.ts';
import { settingsStore } from '../../../../store/settings.ts';
import { assembleFile } from './assembleFile.ts';
import type { FileKit } from './FileKit.ts';
import { planFile, type FileSubject } from './planFile.ts';

/**
 * Assembles an HTML file from this site's own files, and downloads it.
 *
 * @returns the file's size in bytes
 */
export async function saveHtmlFile(subject: FileSubject, t: T): Promise<number> {
  const kitPath = await findSiteFile('fileKit');
  const kit = JSON.parse(await (await fetchFile(kitPath)).text()) as FileKit;
  const plan = planFile(subject, settingsStore.getState().language, t);
  const html = await assembleFile(plan, kit, (name) => fetchFile(`assets/${name}`));
  const file = new Blob([html], { type: 'text/html' });
  download(file, `${nameOf(subject)}.html`);
  return file.size;
}

function nameOf(subject: FileSubject): string {
  if ('lesson' in subject) return lessonFileName(subject.lesson);
  const { scenario, seed } = subject.run.setup;
  return `slotscope-${scenario}-${seed}`;
}

async function fetchFile(path: string): Promise<Blob> {
  const response = await fetch(path);
  const file = await response.blob();
  // Some hosts answer with their front page instead of the status 404.
  if (!response.ok || file.type.startsWith('text/html')) throw new Error(`${path} is missing`);
  return file;
}
