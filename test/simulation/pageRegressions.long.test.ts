import { isAboutPage, testRegressions } from './testRegressions.ts';

testRegressions(isAboutPage);
