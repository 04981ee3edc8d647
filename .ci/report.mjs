// Summarizes the test reports of all modules: failures, skipped tests with their reasons, the slowest classes
// and the totals. Usage: `report.mjs SECONDS`, where SECONDS is the start time of the test run in epoch
// seconds. Exits with 1 if a test failed or no test ran.
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";

const SLOWEST = 10;
const MESSAGE_LENGTH_MAX = 600;
const begun = Number(process.argv[2]) * 1000;
const entities = { lt: "<", gt: ">", quot: '"', apos: "'", amp: "&" };

const text = (escaped) =>
  escaped.replace(/&(?:#(\d+)|(\w+));/g, (_, code, name) => (code ? String.fromCodePoint(code) : (entities[name] ?? "")));
const asXml = (plain) => plain.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
const attribute = (tag, name) => text(new RegExp(`\\s${name}="([^"]*)"`).exec(tag)?.[1] ?? "");

const reports = [...readFileSync("pom.xml", "utf8").matchAll(/<module>(.*)<\/module>/g)]
  .flatMap(([, module]) => [`${module}/target/surefire-reports`, `${module}/target/failsafe-reports`])
  .filter(existsSync)
  .flatMap((folder) => readdirSync(folder).map((name) => `${folder}/${name}`))
  .filter((file) => /\/TEST-[^/]*\.xml$/.test(file) && statSync(file).mtimeMs >= begun);

const classes = [];
const failures = [];
const reasons = new Map();
let passed = 0;
let skipped = 0;
for (const file of reports) {
  // Keep only the first line of a test's output or stack trace.
  const xml = readFileSync(file, "utf8").replace(/<!\[CDATA\[([^]*?)\]\]>/g, (_, plain) => asXml(plain.split("\n")[0]));
  for (const [suite] of xml.matchAll(/<testsuite\s[^>]*>/g)) {
    classes.push({ name: attribute(suite, "name"), seconds: Number(attribute(suite, "time").replaceAll(",", "")) });
  }
  for (const [, tag, body] of xml.matchAll(/<testcase(\s[^>]*?)(?:\/>|>([^]*?)<\/testcase>)/g)) {
    const name = `${attribute(tag, "classname")}.${attribute(tag, "name")}`;
    const problem = /<(failure|error)(\s[^>]*)?>/.exec(body ?? "");
    const skip = /<skipped(\s[^>]*?)?(?:\/>|>([^<]*))/.exec(body ?? "");
    if (problem) {
      // AssertJ's messages start with a line break and span several lines.
      const message = attribute(problem[2] ?? "", "message").replace(/\s+/g, " ").trim();
      failures.push(`${name}: ${message.slice(0, MESSAGE_LENGTH_MAX) || attribute(problem[2] ?? "", "type")}`);
    } else if (skip) {
      skipped += 1;
      const reason = attribute(skip[1] ?? "", "message") || text(skip[2] ?? "") || "no reason given";
      reasons.set(reason, [...(reasons.get(reason) ?? []), name]);
    } else {
      passed += 1;
    }
  }
}

const list = (title, lines) => lines.length > 0 && console.log(`\n${title}\n${lines.map((line) => `  ${line}`).join("\n")}`);
list("FAILED", failures);
list(
  "NOT TESTED",
  [...reasons].map(([reason, names]) => `${names.length === 1 ? names[0] : `${names.length} tests`}: ${reason.replace(/^.*NOT TESTED: /s, "")}`),
);
list(
  "The slowest classes",
  classes
    .sort((a, b) => b.seconds - a.seconds)
    .slice(0, SLOWEST)
    .map(({ name, seconds }) => `${seconds.toFixed(0).padStart(4)} s  ${name}`),
);
console.log(`\n${passed} passed, ${failures.length} failed, ${skipped} skipped`);
process.exitCode = failures.length > 0 || passed === 0 ? 1 : 0;
