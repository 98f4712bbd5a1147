// Builds elements. Text only ever becomes text nodes: nothing in this page parses markup.

/** An element with a class and its children; strings become text. */
export function el(name, className, ...children) {
  const element = document.createElement(name);
  if (className) element.className = className;
  element.append(...children.filter((child) => child !== null && child !== undefined && child !== ''));
  return element;
}

/** A button that does one thing. */
export function button(className, onClick, ...children) {
  const element = el('button', className, ...children);
  element.type = 'button';
  element.addEventListener('click', onClick);
  return element;
}

/** Makes direction controls visible: U+202E would show "inv\u202Egpj.exe" as "invexe.jpg". */
export const defused = (text) => text.replace(/[\u202a-\u202e\u2066-\u2069]/g, '\ufffd');

/** What somebody chose to call something, kept apart from the direction of the text around it. */
export function isolated(text, className) {
  const element = el('bdi', className);
  element.textContent = defused(text ?? '');
  return element;
}

/** For screen readers alone. */
export function aside(text) {
  return el('span', 'away', text);
}

/** Changes text and class only when they differ, so that nothing is announced or drawn twice. */
export function say(element, text, className = element.className) {
  if (element.textContent !== text) element.textContent = text;
  if (element.className !== className) element.className = className;
}

export const byId = (id) => document.getElementById(id);

/** Acts at once, and then not before the time is over: what is asked for meanwhile is done together. */
export function paced(millis, act) {
  let timer = null;
  let earliest = 0;
  const now = () => {
    timer = null;
    act();
    earliest = performance.now() + millis;
  };
  return () => {
    const rest = earliest - performance.now();
    if (timer === null && rest <= 0) now();
    else timer ??= setTimeout(now, rest);
  };
}
