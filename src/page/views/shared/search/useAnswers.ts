import { useEffect, useState } from 'react';
import type { AnswerIndex } from '../../../../text/search/AnswerIndex.ts';
import { loadAnswers } from '../../../../text/search/loadAnswers.ts';

/** Building the index blocks the page briefly, so it waits for a pause in the typing. */
const LOAD_DELAY_MS = 300;

/** Returns the index of the guide and the manual, or undefined while the query is empty. */
export function useAnswers(query: string): AnswerIndex | 'loading' | 'failed' | undefined {
  const [index, setIndex] = useState<AnswerIndex | 'loading' | 'failed'>('loading');
  const typed = query.trim();
  useEffect(() => {
    const load = (): void => void loadAnswers().then((loaded) => setIndex(loaded ?? 'failed'));
    const timer = typed === '' ? undefined : setTimeout(load, LOAD_DELAY_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  return typed === '' ? undefined : index;
}
