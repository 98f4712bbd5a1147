// Problems that need the user's attention. A member that is offline is not one: the list of members shows that.

import { el, isolated } from './dom.js';

export function banners({ connected, problem: why, status }) {
  if (!connected) {
    const title = why ? 'weft-chat on this machine is not ready.' : 'weft-chat on this machine is not responding.';
    const text = why ? `${why}.` : 'Messages may be out of date, and nothing can be sent.';
    return [banner('broken', title, `${text} Reconnecting …`)];
  }
  const agentGone = status?.agent && !status.agent.reachable;
  if (!agentGone && !status?.warning) return [];
  const said = status.warning || 'The agent on this machine is not responding.';
  const end = said.indexOf('. ') + 1;
  const [title, text] = end > 0 ? [said.slice(0, end), said.slice(end)] : [said, ''];
  const problem = agentGone && status.agent.problem ? ` (${status.agent.problem})` : '';
  return [banner(agentGone ? 'broken' : 'apart', title, text + problem)];
}

function banner(kind, title, text) {
  return el('div', `banner ${kind}`, el('strong', '', isolated(title)), ' ', el('span', '', isolated(text)));
}
