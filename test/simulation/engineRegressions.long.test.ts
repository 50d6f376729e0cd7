import { isAboutPage, testRegressions } from './testRegressions.ts';

testRegressions((regression) => !isAboutPage(regression));
