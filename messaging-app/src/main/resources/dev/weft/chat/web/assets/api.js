// Talks to the daemon that served this page.

import { Refused, Session } from './session.js';

export { Refused };

const session = new Session('weft-chat-token', 'X-Weft-Chat');

export const takeToken = () => session.takeToken();
export const hasToken = () => session.token !== null;
export const request = (method, path, options) => session.request(method, path, options);

/** Why a request failed, for the user. Fetch reports a lost connection as a TypeError. */
export const reasonOf = (error) => (error instanceof TypeError ? 'weft-chat is not responding' : error.message);

async function read(path, parameters = {}) {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(parameters)) {
    if (value !== undefined && value !== null) query.set(name, value);
  }
  const text = query.toString();
  return (await request('GET', text ? `${path}?${text}` : path)).json();
}

export const status = () => read('/v1/status?rules=true');
export const members = () => read('/v1/members');
export const conversation = (place) => read('/v1/conversation', place);
export const search = (q, before, limit) => read('/v1/search', { q, before, limit });
export const explain = (id) => read(`/v1/messages/${encodeURIComponent(id)}/explain`);
export const markShown = (ids) => request('POST', '/v1/read', { body: { ids } });
export const markAllRead = (whose) => request('POST', '/v1/read', { body: { upTo: 'f'.repeat(64), with: whose } });

/** Operations on a message, which name it by its id. A reaction is toggled. */
export const react = (id, emoji) => post(`/v1/messages/${encodeURIComponent(id)}/react`, { emoji });
export const edit = (id, text) => post(`/v1/messages/${encodeURIComponent(id)}/edit`, { text });
export const remove = (id) => post(`/v1/messages/${encodeURIComponent(id)}/delete`, {});

export const rooms = () => read('/v1/rooms');
const post = async (path, body) => (await request('POST', path, { body })).json();
export const makeRoom = (name, members) => post('/v1/rooms', { name, members });
export const addToRoom = (id, members) => post(`/v1/rooms/${id}/members`, { members });
export const removeFromRoom = (id, member) => post(`/v1/rooms/${id}/remove`, { member });
export const renameRoom = (id, name) => post(`/v1/rooms/${id}/name`, { name });
export const leaveRoom = (id) => post(`/v1/rooms/${id}/leave`, {});

/** Says who uses this machine, and which others are the same person's. */
export const callMe = (name) => post('/v1/people/name', { name });
export const linkMachine = (machine, name) => post('/v1/people/link', { machine, name });
export const unlinkMachine = (machine) => post('/v1/people/unlink', { machine });

/** What somebody wants to be told of: the same in all pages and terminals. */
export const mute = async (whose, muted) => (await request('POST', '/v1/mute', { body: { with: whose, muted } })).json();
export const quiet = async (wish) => (await request('POST', '/v1/quiet', { body: wish })).json();

/** Writes to everybody, to one, or to a room; returns the message as the daemon has it. */
export async function send(whose, text, replyTo) {
  const answer = whose === 'group'
    ? await request('POST', '/v1/messages', { body: { text, replyTo, literal: true } })
    : await request('POST', '/v1/direct', { body: { to: whose, text, replyTo, literal: true } });
  return answer.json();
}

export const dropFile = (hash) => request('POST', `/v1/files/${hash}/remove`, { body: {} });
export const wantFile = (hash) => request('POST', `/v1/files/${hash}`, { body: {} });

const addresses = new Map();

/** Where this browser gets a file: pictures and downloads carry no token, so the address has to be one that only its holder can know. */
export async function fileAddress({ hash, name }) {
  if (!addresses.has(hash)) {
    const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(`${session.token}/${hash}`));
    const key = [...new Uint8Array(digest)].map((byte) => byte.toString(16).padStart(2, '0')).join('');
    addresses.set(hash, `/files/${key}/${hash}`);
  }
  return `${addresses.get(hash)}/${encodeURIComponent(name)}`;
}

/** Gives the daemon a copy of a file; `progress(bytes)` says how far it is. Fetch could not tell that. */
export function upload(file, name, progress) {
  return new Promise((resolve, reject) => {
    const sending = new XMLHttpRequest();
    sending.open('POST', `/v1/files?name=${encodeURIComponent(name)}`);
    sending.setRequestHeader('Authorization', `Bearer ${session.token}`);
    sending.setRequestHeader('X-Weft-Chat', '1');
    sending.setRequestHeader('Content-Type', 'application/octet-stream');
    sending.responseType = 'json';
    sending.upload.onprogress = ({ loaded }) => progress(loaded);
    sending.onerror = () => reject(new Error('the upload failed'));
    sending.onload = () => (sending.status === 201 ? resolve(sending.response)
      : reject(new Refused(sending.status, sending.response?.detail ?? `answer ${sending.status}`)));
    sending.send(file);
  });
}
