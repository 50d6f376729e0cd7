import { LESSONS } from '../../src/lessons/courses.ts';
import { GOSSIP } from '../../src/lessons/large/gossip.ts';
import { RACK } from '../../src/lessons/large/rack.ts';

/**
 * All lessons except the slow ones, which `test/lessons/large.slow.test.ts` plays once each for all
 * checks.
 */
export const SMALL_LESSONS = LESSONS.filter((lesson) => lesson !== GOSSIP && lesson !== RACK);
