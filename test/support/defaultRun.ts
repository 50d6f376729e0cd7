import { expandSetup } from '../../src/formats/setup/expandSetup.ts';
import type { RunSetup } from '../../src/protocol/RunSetup.ts';
import { DEFAULT_SETUP } from '../../src/scenarios/defaultSetup.ts';

/** The run that opens by itself, as the host is given it. */
export const DEFAULT_RUN: RunSetup = expandSetup(DEFAULT_SETUP);
