/** Plays the figures of the chapters that the gate leaves out. */
import { testFigures } from './testFigures.ts';

testFigures('others');
