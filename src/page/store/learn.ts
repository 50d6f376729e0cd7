/** Opens the Learn page. Each of its pages has an address, such as `#learn/sentinel`. */
import { layoutStore } from './layout.ts';
import { linkedLanguage } from './linkedLanguage.ts';
import { recallText, remember } from './remembered.ts';
import { settingsStore } from './settings.ts';

/** `learn` alone is the first page. No lesson has a page's address, because only a step's number can follow a lesson's name and `/`. */
const ADDRESS = /^learn(?:(?:\/|%2[fF])([a-z][a-z-]*)|\/?(?![\w/-]))(?:\?(.*))?/;
/** The address of the beginning of the path, which is a lecturer's course or the first topic. */
const FIRST_PAGE = 'start';

/** @returns undefined if the URL fragment is not an address of Learn */
export function readLearnPage(address: string): string | undefined {
  const match = ADDRESS.exec(address);
  return match === null ? undefined : (match[1] ?? FIRST_PAGE);
}

/** Opens a page of Learn. The default is the page that was open last. */
export function openLearn(page = recallText('learnPage', FIRST_PAGE)): void {
  remember('learnPage', page);
  layoutStore.setState({ dialog: 'learn', dialogLink: `learn/${page}`, hasLinkSecret: false });
}

export function openLearnAddress(address: string): void {
  const [, page = FIRST_PAGE, query] = ADDRESS.exec(address) ?? [];
  const language = linkedLanguage(new URLSearchParams(query));
  if (language !== null) settingsStore.setState({ language });
  openLearn(page);
}
