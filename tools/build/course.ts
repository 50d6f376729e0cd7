/**
 * For the build: `node scripts/runNode.mjs tools/build/course.ts FILE` tries the worlds and plays the saved runs that FILE
 * lists, and writes their pictures in its place. For what the page would refuse it writes the cause.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { playCourse, type CourseJob } from './playCourse.ts';
import '../../src/engine/lua.ts';

const [file] = process.argv.slice(2);
if (file === undefined) throw new Error('name the file to read and write');
writeFileSync(
  file,
  JSON.stringify(playCourse(JSON.parse(readFileSync(file, 'utf8')) as CourseJob)),
);
