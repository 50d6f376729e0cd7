import { fetchPackedJson } from './fetchPackedJson.ts';
import { findSiteFile } from './findSiteFile.ts';
import { AnswerIndex } from './AnswerIndex.ts';
import type { SearchEntry } from './SearchEntry.ts';

let loading: Promise<AnswerIndex | null> | null = null;

/**
 * Loads the search's file.
 *
 * @returns null if the download fails, and on the development server, which has no such file
 */
export function loadAnswers(): Promise<AnswerIndex | null> {
  return (loading ??= findSiteFile('search')
    .then(fetchPackedJson)
    .then(
      (entries) => new AnswerIndex(entries as SearchEntry[]),
      () => (loading = null),
    ));
}
