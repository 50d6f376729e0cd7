/** Checks the layout of a rotating sample of the states that the gate leaves out. */
import { testLayouts } from './layout/testLayouts.ts';

testLayouts('others');
