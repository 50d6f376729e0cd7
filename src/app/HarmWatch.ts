import { useEffect } from 'react';
import { watchHarm } from '../store/story/watchHarm.ts';
import { watchSafety } from '../store/story/watchSafety.ts';

/** Shows nothing: it looks after the clients of the open run for as long as the page is there. */
export function HarmWatch(): null {
  useEffect(watchHarm, []);
  useEffect(watchSafety, []);
  return null;
}
