/** Checks the layout of the states that `layout.test.ts` leaves out. */
import { testLayouts } from './layout/testLayouts.ts';

testLayouts('others');
