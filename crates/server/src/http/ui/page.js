// Replaces parts of a page when the server sends new ones, and plays timelines. Pages can be read
// without this script.
'use strict';

const every = (selector, root, act) => root.querySelectorAll(selector).forEach(it => act(it));

/** For each selector, the function that prepares a new element of the page. */
const roles = {};

/** Prepares all elements inside this one. */
const animate = root => {
  for (const [selector, act] of Object.entries(roles)) every(selector, root, act);
};

/** The first page, from here: a proxy may serve Locklab below a path. */
const ROOT = document.body.dataset.root;

/** Replaces each element that has the same id as an element of this HTML. */
const swap = html => {
  const parts = document.createElement('template');
  parts.innerHTML = html.replaceAll('="/', `="${ROOT}`);
  for (const part of [...parts.content.children]) {
    const old = document.getElementById(part.id);
    // A click on an element has no effect if the element is replaced meanwhile.
    if (!old || old.isEqualNode(part)) continue;
    // Screen readers say what is new inside of a status, but may pass over one that is new itself.
    if (old.getAttribute('role') === 'status') {
      old.replaceChildren(...part.childNodes);
      continue;
    }
    const focused = old.contains(document.activeElement) && document.activeElement;
    old.replaceWith(part);
    // The control or the link that had the focus keeps it.
    const isFocused = it => it.id === focused.id && it.textContent === focused.textContent;
    if (focused) [...part.querySelectorAll(focused.tagName)].find(isFocused)?.focus();
    animate(part);
  }
};

/** How long a stream may be silent, in ms. A server that is there is heard every five seconds. */
const SILENT_MS = 15000;
const AWAY = 'The server is not responding. This page shows old data until it reconnects.';

const state = document.getElementById('stream-state');
/** Shows a message above the page, unless it is shown: a screen reader would say it again. */
const tell = text => { if (state.textContent !== text) state.textContent = text; };

/** Receives the stream that an element names, until the event `end`. */
roles['[data-stream]'] = element => {
  let source = null, silence = null, hasEnded = false;
  const close = () => { clearTimeout(silence); source.close(); };
  /** Connects again after a long silence. By itself, a browser would wait for ever. */
  const listen = () => {
    clearTimeout(silence);
    silence = setTimeout(() => { close(); tell(AWAY); open(); }, SILENT_MS);
  };
  const open = () => {
    source = new EventSource(element.dataset.stream);
    listen();
    source.onopen = () => { tell(''); listen(); };
    source.onmessage = event => { listen(); swap(event.data); };
    source.addEventListener('alive', listen);
    source.onerror = () => {
      if (source.readyState !== EventSource.CLOSED) return tell(AWAY);
      close();
      tell('Live updates have stopped. Reload the page.');
    };
    source.addEventListener('end', event => {
      close();
      hasEnded = true;
      document.getElementById('stream-end').textContent = event.data;
    });
  };
  open();
  // A browser has six connections to a server. Tabs that nobody sees must not take them all.
  document.addEventListener('visibilitychange', () => {
    close();
    if (!document.hidden && !hasEnded) open();
  });
};

/** Remembers what is typed, such as the admin token, until the tab is closed. */
roles['[data-keep]'] = input => {
  input.value = sessionStorage.getItem(input.dataset.keep) ?? '';
  input.addEventListener('change', () => sessionStorage.setItem(input.dataset.keep, input.value));
};

/** For how long a form that was sent is not sent again, in ms. */
const TWICE_MS = 1000;

/** Sends a form once when somebody presses its button twice. */
roles['form[method=post]'] = form => {
  let isSent = false;
  form.addEventListener('submit', event => {
    if (isSent) return event.preventDefault();
    isSent = true;
    setTimeout(() => { isSent = false; }, TWICE_MS);
  });
};

/** Sends a request with the admin token, for which it asks if the server wants another one. */
const post = async (path, token = sessionStorage.getItem('admin_token')) => {
  const headers = token ? { Authorization: `Bearer ${token}` } : {};
  const reply = await fetch(ROOT + path, { method: 'POST', headers }).catch(() => null);
  if (reply?.status !== 401) {
    if (reply && token) sessionStorage.setItem('admin_token', token);
    return reply;
  }
  const typed = prompt('Admin token:');
  return typed ? post(path, typed) : reply;
};

/** How long the error of a request is shown, in ms. It says nothing about the present after that. */
const ERROR_MS = 8000;

/** Removes an error of a past request. */
roles['[data-fades]'] = error => setTimeout(() => error.remove(), ERROR_MS);

/** Replaces the parts of an element every two seconds, with those of the page that it names. */
roles['[data-poll]'] = async element => {
  for (;;) {
    await new Promise(resolve => { setTimeout(resolve, 2000); });
    if (document.hidden) continue;
    const reply = await fetch(element.dataset.poll, { headers: { accept: 'text/html' } }).catch(() => null);
    const page = new DOMParser().parseFromString(await reply?.text().catch(() => '') ?? '', 'text/html');
    const parts = page.querySelector('[data-poll]');
    tell(parts ? '' : AWAY);
    if (parts) swap(parts.innerHTML);
  }
};

/** Each answer of a questionnaire loads the page again, which then keeps its place. */
roles['.questions'] = questions => {
  const place = JSON.parse(sessionStorage.getItem('place'));
  sessionStorage.removeItem('place');
  const controls = () => [...questions.querySelectorAll('a, button')];
  if (place) {
    controls()[place.control]?.focus({ preventScroll: true });
    scrollTo({ top: place.top, behavior: 'instant' });
  }
  const remember = control => {
    sessionStorage.setItem('place', JSON.stringify({ top: scrollY, control: controls().indexOf(control) }));
  };
  every('a', questions, it => it.addEventListener('click', () => remember(it)));
  questions.addEventListener('submit', event => remember(event.submitter));
};

/** Sends requests, one after the other, and shows what came of them. */
roles['button[data-sends]'] = button => {
  button.hidden = false;
  button.addEventListener('click', async () => {
    button.disabled = true;
    for (const path of button.dataset.sends.split(' ')) {
      const reply = await post(path);
      if (reply?.ok) continue;
      const why = (await reply?.json().catch(() => null))?.detail;
      const error = why ?? 'The server is not responding.';
      tell(error);
      setTimeout(() => { if (state.textContent === error) tell(''); }, ERROR_MS);
      button.disabled = false;
      return;
    }
    location.reload();
  });
};

/** Completes a command with the address at which the browser found this server. */
roles['[data-address]'] = element => {
  element.textContent = new URL(ROOT, location).href.replace(/\/$/, '');
};

/** Wants at least one choice, and allows at most as many as `data-most` says. */
roles['[data-most]'] = choices => {
  const limit = () => {
    const chosen = choices.querySelectorAll(':checked').length;
    every('input:not(:checked)', choices, it => { it.disabled = chosen >= choices.dataset.most; });
    // `required` would want this very one. The browser shows the words instead of sending the form.
    choices.querySelector('input')?.setCustomValidity(chosen ? '' : 'Choose at least one strategy.');
  };
  choices.addEventListener('change', limit);
  limit();
};

// Plays timelines in slow motion.

/** How long it takes to play a timeline, in ms, however long it lasted. */
const PLAYS_MS = 6000;
const SVG = 'http://www.w3.org/2000/svg';

const shape = (svg, name, attributes) => {
  const element = svg.insertBefore(document.createElementNS(SVG, name), svg.querySelector('g'));
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
  return element;
};

/**
 * Returns a function that dims what has not happened yet in a drawing. It takes the part of the
 * time that has passed, from 0 to 1.
 */
const curtain = svg => {
  const [left, top, right, bottom] = svg.dataset.lanes.split(' ').map(Number);
  const lasts = Number(svg.dataset.lastsNs), width = svg.viewBox.baseVal.width;
  const cover = shape(svg, 'rect', { y: top, height: bottom - top, fill: 'var(--card)', opacity: 0.85 });
  const hand = shape(svg, 'path', { stroke: 'var(--accent)', 'stroke-width': 2 });
  return part => {
    const x = left + part * (right - left), isOver = part >= 1;
    cover.setAttribute('x', x);
    cover.setAttribute('width', isOver ? 0 : Math.max(0, width - x));
    hand.setAttribute('d', isOver ? '' : `M${x} ${top}V${bottom}`);
    every('g[data-after-ns]', svg, it => {
      it.style.visibility = Number(it.dataset.afterNs) <= part * lasts ? 'visible' : 'hidden';
    });
  };
};

/** Plays the timelines in `root` on one clock, narrated by the event logs in `logs`. */
const play = (root, logs) => {
  const drawings = [...root.querySelectorAll('svg[data-lanes]')];
  const player = root.querySelector('.player'), counts = [...root.querySelectorAll('.count')];
  if (!drawings.length || !player) return null;
  const curtains = drawings.map(curtain);
  const lasts = Number(drawings[0].dataset.lastsNs);
  const [button, slider, told] = player.children;
  const moments = [...logs.querySelectorAll('li[data-after-ns]')]
    .map(it => ({ after: Number(it.dataset.afterNs), what: it.lastElementChild.textContent }))
    .sort((one, other) => one.after - other.after);
  const lastBefore = after => moments.findLast(it => it.after <= after);
  const sales = counts.map(it => it.dataset.soldNs.split(' ').filter(Boolean).map(Number));
  const totals = counts.map(it => Number(it.firstElementChild.textContent));

  /** Shows everything as it was when this part of the time had passed, from 0 to 1. */
  const show = part => {
    for (const draw of curtains) draw(part);
    counts.forEach((count, number) => {
      const soFar = sales[number].filter(after => after <= part * lasts).length;
      const sold = part < 1 ? soFar : totals[number];
      const shown = count.firstElementChild;
      shown.textContent = sold;
      shown.classList.toggle('wrong', sold > Number(count.dataset.stock));
    });
    root.toggleAttribute('data-plays', part < 1);
    const ms = Number((part * lasts / 1e6).toPrecision(3));
    const time = ms < 1000 ? `${ms} ms` : `${ms / 1000} s`;
    told.textContent = part < 1
      ? `${time}: ${lastBefore(part * lasts)?.what ?? 'Nothing has happened yet.'}`
      : `The recording lasts ${time}. The replay takes ${PLAYS_MS / 1000} s.`;
    slider.setAttribute('aria-valuetext', told.textContent);
  };

  const isCalm = () => matchMedia('(prefers-reduced-motion: reduce)').matches;
  let from = null;
  const stop = () => { from = null; button.textContent = 'Play'; };
  const step = now => {
    if (from === null || !player.isConnected) return;
    let part = Math.min(1, Math.max(0, (now - from) / PLAYS_MS));
    const isOver = part === 1;
    slider.value = part * 1000;
    // For people who want no motion, the picture changes only when something happens.
    if (!isOver && isCalm()) part = (lastBefore(part * lasts)?.after ?? 0) / lasts;
    show(part);
    if (isOver) stop(); else requestAnimationFrame(step);
  };
  const start = () => {
    const part = slider.value >= 1000 ? 0 : slider.value / 1000;
    from = performance.now() - part * PLAYS_MS;
    button.textContent = 'Pause';
    requestAnimationFrame(step);
  };
  button.addEventListener('click', () => { if (from === null) start(); else stop(); });
  slider.addEventListener('input', () => { stop(); show(slider.value / 1000); });
  show(1);
  player.hidden = false;
  return () => { if (!isCalm()) start(); };
};

roles['figure.timeline'] = figure => {
  if (!figure.closest('.race-summary')) play(figure, figure);
};

/** A race plays by itself, once: all its pictures at the same time. */
roles['[data-together]'] = race => play(race, race.parentElement)?.();

/** Polls the first page until its example race has ended. */
roles['#example[data-pending]'] = async pending => {
  let example = null;
  while (!example) {
    await new Promise(resolve => { setTimeout(resolve, 1000); });
    const text = await fetch(ROOT).then(reply => reply.text()).catch(() => '');
    const page = new DOMParser().parseFromString(text, 'text/html');
    example = page.querySelector('#example:not([data-pending])');
  }
  pending.replaceWith(example);
};

animate(document);
