/** Opens the Learn page. Each of its pages has an address, such as `#learn/sentinel`. */
import { layoutStore } from './layout.ts';
import { linkedLanguage } from './linkedLanguage.ts';
import { recallText, remember } from './remembered.ts';
import { settingsStore } from './settings.ts';

/** No lesson has such an address, because only a step's number can follow a lesson's name and `/`. */
const ADDRESS = /^learn(?:\/|%2[fF])([a-z][a-z-]*)(?:\?(.*))?/;
/** The address of the beginning of the path, which is a lecturer's course or the first topic. */
const FIRST_LESSONS = 'start';
/** The most asked questions, on which Learn opens. */
export const QUESTIONS_PAGE = 'questions';

/** @returns undefined if the URL fragment is not an address of Learn */
export function readLearnPage(address: string): string | undefined {
  return ADDRESS.exec(address)?.[1];
}

/** Opens a page of Learn. The default is the page that was open last, to which an exercise returns. */
export function openLearn(page = recallText('learnPage', FIRST_LESSONS)): void {
  remember('learnPage', page);
  layoutStore.setState({ dialog: 'learn', dialogLink: `learn/${page}`, hasLinkSecret: false });
}

export function openLearnAddress(address: string): void {
  const [, page, query] = ADDRESS.exec(address) ?? [];
  const language = linkedLanguage(new URLSearchParams(query));
  if (language !== null) settingsStore.setState({ language });
  openLearn(page);
}
