// Runs ClickHouse in this process: node main.js DATA_DIRECTORY CONFIG_FILE
//
// Reads one statement per line, and prints one line for each: its rows, separated by semicolons, or its error.
'use strict';

const readline = require('readline');
const { Session } = require('chdb');

const [directory, config] = process.argv.slice(2);
const session = new Session(directory, { connectionArgs: ['--config-file=' + config] });

function run(statement) {
  try {
    return 'rows: ' + session.query(statement, 'TabSeparatedRaw').trim();
  } catch (error) {
    return 'error: ' + error.message;
  }
}

readline
  .createInterface({ input: process.stdin })
  .on('line', (statement) => console.log(run(statement).replaceAll('\t', ' ').replaceAll('\n', ';')));
