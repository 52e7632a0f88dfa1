// Uses an ensemble that is at its memory limit: node full.js CONNECT_STRING
'use strict';

const assert = require('assert');
const zookeeper = require('node-zookeeper-client');

const { CreateMode, Exception } = zookeeper;
const client = zookeeper.createClient(process.argv[2], { sessionTimeout: 30000 });

function errorOf(call) {
  return new Promise((resolve) => call((error) => resolve(error ? error.getCode() : Exception.OK)));
}

client.once('connected', async () => {
  const data = Buffer.alloc(5000);
  assert.strictEqual(await errorOf((done) => client.create('/more', data, done)), Exception.BAD_ARGUMENTS);
  console.log('done: is refused');
  const multi = client.transaction().check('/').create('/more', data);
  assert.strictEqual(await errorOf((done) => multi.commit(done)), Exception.BAD_ARGUMENTS);
  console.log('done: is refused in a multi');
  assert.strictEqual(await errorOf((done) => client.create('/node', CreateMode.EPHEMERAL, done)), Exception.OK);
  console.log('done: goes on');
  client.close();
});
client.connect();
