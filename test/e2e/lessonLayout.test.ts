/** Checks the layout of a sample of the listed lessons. */
import { testLessonLayouts } from './layout/testLessonLayouts.ts';

testLessonLayouts('sample');
