import { expandSetup } from '../formats/setup/expandSetup.ts';
import type { Opening } from '../protocol/Opening.ts';
import { DEFAULT_SETUP } from './defaultSetup.ts';

/** The request of a page that nobody asks for anything else; the build records the answer. */
export const FIRST_RUN: Opening['request'] = {
  setup: expandSetup(DEFAULT_SETUP),
  inputs: [],
  atUs: 4_000_000,
};
