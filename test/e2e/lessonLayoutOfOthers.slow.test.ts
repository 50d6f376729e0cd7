/** Checks the layout of a rotating sample of the lessons that the gate leaves out. */
import { testLessonLayouts } from './layout/testLessonLayouts.ts';

testLessonLayouts('others');
