/** Plays the figures of a rotating sample of the chapters that the gate leaves out. */
import { testFigures } from './testFigures.ts';

testFigures('others');
