#!/usr/bin/env node
/** Releases up to 1.1.0 had the command at this path, and programs still start it here. */
import '../bin/slotscope.mjs';
