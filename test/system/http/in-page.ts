// Functions that run in the browser. They are strings, because this program has no DOM types.

/** Text of the cells in a table row. */
export const readRows = `(table) =>
  [...document.querySelectorAll('table.' + table + ' tbody tr')].map((row) =>
    [...row.querySelectorAll('td')].map((cell) => cell.innerText.trim()),
  )`;

/** Whether the content of an element is wider than the element. */
export const overflows = '(element) => element.scrollWidth > element.clientWidth';

/** The focused element and its visible focus style. */
export const describeFocus = `() => {
  const { outlineStyle, outlineWidth } = getComputedStyle(document.activeElement);
  const { ariaLabel, innerText, textContent } = document.activeElement;
  return { text: ariaLabel ?? innerText ?? textContent, ring: outlineStyle + ' ' + outlineWidth, marked: document.activeElement.matches(':focus-visible') };
}`;

/** Contrast ratio of a text and its background (Web Content Accessibility Guidelines 2.2, 1.4.3). */
export const contrast = `(selector) => {
  const luminance = (color) => {
    const [red, green, blue] = color.match(/[\\d.]+/g).slice(0, 3).map((part) => {
      const share = part / 255;
      return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
    });
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
  };
  document.body.style.background = 'Canvas';
  const element = document.querySelector(selector);
  let behind = element;
  while (/^rgba\\(.*, 0\\)$/.test(getComputedStyle(behind).backgroundColor)) behind = behind.parentElement;
  const lights = [getComputedStyle(element).color, getComputedStyle(behind).backgroundColor].map(luminance);
  return (Math.max(...lights) + 0.05) / (Math.min(...lights) + 0.05);
}`;
