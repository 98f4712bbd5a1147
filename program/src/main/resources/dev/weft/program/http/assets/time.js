// The one form for dates, as in the commands.

/** `2026-12-18 10:30:00`, in local time. */
export function time(timestamp) {
  const date = new Date(timestamp);
  if (Number.isNaN(date.getTime())) return `${timestamp}`;
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 19).replace('T', ' ');
}
