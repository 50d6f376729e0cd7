/** Plays the figures of a sample of the chapters. */
import { testFigures } from './testFigures.ts';

testFigures('sample');
