import { parseEnv } from 'node:util';
import { readText } from '../support/tidy/SourceFile.ts';

/** The variables that build the site as a lecturer publishes it. */
export const PUBLISHED_ENV = parseEnv(readText('test/published/site.env')) as Readonly<
  Record<'SLOTSCOPE_URL_OF' | 'SLOTSCOPE_COURSE', string>
>;

/** `.ci/run` exports those variables. Elsewhere, a test that needs the published site builds it. */
export const IS_DIST_PUBLISHED = Object.entries(PUBLISHED_ENV).every(
  ([name, value]) => process.env[name] === value,
);

/** The beginning of the Learn dialog, which offers a course above the questions. */
export const LEARN_START = IS_DIST_PUBLISHED
  ? /Databases II 0 of 1 Open the course Most asked .*Can Redis lose a write/
  : /Back Most asked .*Can Redis lose a write/;
