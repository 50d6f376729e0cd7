/** For the build: `node scripts/runNode.mjs tools/build/opening.ts FILE` records what a page shows until the engine is there. */
import { writeFileSync } from 'node:fs';
import { engineApi } from '../../src/engine/engineApi.ts';
import { recordOpening } from '../../src/host/recordOpening.ts';
import { FIRST_RUN } from '../../src/scenarios/firstRun.ts';
import { packOpening } from './packOpening.ts';

/** Longer than the engine takes to come, but on the slowest of lines. */
const LASTS_MS = 3_000;
/** The views that the Stage draws. */
const WANTS = { beliefs: true, slots: false, packets: true, seenBy: -1 };

const [file] = process.argv.slice(2);
if (file === undefined) throw new Error('name the file to write');
writeFileSync(file, packOpening(recordOpening(engineApi, FIRST_RUN, WANTS, LASTS_MS)));
