import { createHash } from 'node:crypto';

/** Replaces the live part of the page and keeps focus and open sections. Without scripts, the page must be reloaded. */
export const script = `(()=>{
const live=document.getElementById('live');
const similarTo=(element)=>[...live.querySelectorAll(element.localName)].filter((other)=>other.getAttribute('href')===element.getAttribute('href'));
const source=new EventSource('/live');
source.onmessage=({data})=>{
const focused=document.activeElement;
const focusIndex=live.contains(focused)?similarTo(focused).indexOf(focused):-1;
const open=[...live.querySelectorAll('details')].map((d)=>d.open);
live.innerHTML=JSON.parse(data);
live.querySelectorAll('details').forEach((d,i)=>{if(open[i])d.open=true});
if(focusIndex>=0)similarTo(focused)[focusIndex]?.focus({preventScroll:true});
live.dataset.updatedAt=new Date().toISOString();
document.body.classList.remove('disconnected');
};
source.onerror=()=>document.body.classList.add('disconnected');
})()`;

/** Content security policy of the page. It allows only its own style and this script. */
export const policy = [
  "default-src 'none'",
  "style-src 'unsafe-inline'",
  `script-src 'sha256-${createHash('sha256').update(script).digest('base64')}'`,
  "connect-src 'self'",
  'img-src data:',
  "form-action 'self'",
  "base-uri 'none'",
  "frame-ancestors 'none'",
].join('; ');
