import { expect, test } from 'vitest';
import { installerPaths } from '../../scripts/test/chromium.mjs';

test('an ordinary Chrome installation is searched for on macOS and Windows', () => {
  expect(installerPaths('darwin', {})).toContain(
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  );
  expect(installerPaths('win32', { PROGRAMFILES: 'C:\\Program Files' })).toContain(
    'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
  );
});
