// Nodes of WebTorrent's DHT for nodes.py. Arguments: the folder with node_modules, the port, the nodes' addresses.
import { createPublicKey, verify } from 'node:crypto';
import { once } from 'node:events';
import { pathToFileURL } from 'node:url';

const [programs, port, ...addresses] = process.argv.slice(2);
const { default: Dht } = await import(pathToFileURL(`${programs}/node_modules/bittorrent-dht/index.js`).href);

/**
 * @param {Uint8Array} signature
 * @param {Uint8Array} message
 * @param {Uint8Array} publicKey
 * @returns {boolean}
 */
function isSigned(signature, message, publicKey) {
  const key = { kty: 'OKP', crv: 'Ed25519', x: Buffer.from(publicKey).toString('base64url') };
  return verify(null, message, createPublicKey({ key, format: 'jwk' }), signature);
}

for (const address of addresses) {
  // Without "bootstrap: false", it would try the public DHT.
  const node = new Dht({ bootstrap: false, verify: isSigned });
  node.listen(Number(port), address);
  await once(node, 'listening');
}
console.log('ready');
process.stdin.on('end', () => process.exit()).resume();
