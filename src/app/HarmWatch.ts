import { useEffect } from 'react';
import { watchHarm } from '../store/story/watchHarm.ts';
import { watchSafety } from '../store/story/watchSafety.ts';

/** Renders nothing. While mounted, it monitors the open run for client impact. */
export function HarmWatch(): null {
  useEffect(watchHarm, []);
  useEffect(watchSafety, []);
  return null;
}
