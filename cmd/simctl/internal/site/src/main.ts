// The site: the part of the address behind # says which page is shown.

import { h } from "../../../../../internal/report/page/src/dom";
import { type Content, findScenario, load } from "./content";
import { Engine } from "./engine";
import { frontPage, frontRun, lessonList, scenarioList } from "./home";
import { Lab } from "./lab";
import { LessonPage } from "./lesson";
import { ownAddress } from "./own";
import { button, complaint } from "./widgets";

const page = document.getElementById("page") as HTMLElement;

class Site {
  private readonly engine: Engine;
  private lab: Lab | undefined;
  private reading: { page: LessonPage; gone: AbortController; scrolled: number } | undefined; // kept during its experiments

  constructor(private readonly content: Content) {
    const doing = h("span");
    const busy = h("div", { class: "busy line", hidden: true }, doing, button("Stop", () => this.engine.stop("You stopped the simulator.")));
    this.engine = new Engine((what) => {
      doing.textContent = what + " …";
      busy.hidden = what === "";
    });
    this.engine.start();
    const systems = content.own ? h("a", { href: ownAddress(content.own) }, content.own.title) : h("a", { href: "#/scenarios" }, "Scenarios");
    page.before(h("nav", { class: "line" }, h("a", { class: "brand", href: "#/" }, "distsim"), content.lessons.length > 0 && h("a", { href: "#/lessons" }, "Lessons"), systems), busy);
  }

  route(): void {
    if (this.content.own && !location.hash.startsWith("#/run")) history.replaceState(null, "", ownAddress(this.content.own));
    const [path, rest] = location.hash.split("?");
    const query = new URLSearchParams(rest);
    if (this.reading?.page.element.isConnected) this.reading.scrolled = scrollY;
    if (path === "#/run") return this.show(query.get("scenario") ?? "", this.experiment(query, false).element);
    const { content } = this;
    const home = ["", "#", "#/"].includes(path ?? "");
    if (home && content.lessons.length > 0 && findScenario(content, "raft")) return this.front(rest ? query : new URLSearchParams(frontRun));
    this.closeLab();
    if (path === "#/lesson") return this.lesson(query.get("name") ?? "");
    this.closeLesson();
    if (!home && path !== "#/lessons" && path !== "#/scenarios") return this.show("Damaged link", complaint("This link is damaged: the site has no such page. Ask for the whole link."));
    if (path === "#/scenarios" || content.lessons.length === 0) this.show("Scenarios", scenarioList(content));
    else this.show("Lessons", lessonList(content, this.engine));
  }

  private experiment(query: URLSearchParams, front: boolean): Lab {
    if (this.lab?.front !== front) this.closeLab();
    this.lab ??= new Lab(this.content, this.engine, front);
    void this.lab.follow(query);
    return this.lab;
  }

  private closeLab(): void {
    this.lab?.close();
    this.lab = undefined;
  }

  private front(query: URLSearchParams): void {
    this.closeLesson();
    const { element } = this.experiment(query, true);
    if (!element.isConnected) this.show("Lessons", frontPage(this.content, this.engine, element));
  }

  private lesson(name: string): void {
    const { lessons } = this.content;
    const i = lessons.findIndex((l) => l.name === name);
    const lesson = lessons[i];
    if (!lesson) return this.show(name, complaint(`There is no lesson "${name}"; choose one under Lessons.`));
    if (this.reading?.page.lesson !== lesson) {
      this.closeLesson();
      const gone = new AbortController();
      this.reading = { page: new LessonPage(lesson, lessons[i + 1], this.engine, gone.signal), gone, scrolled: 0 };
    }
    this.show(lesson.title, this.reading.page.element, this.reading.scrolled);
  }

  private closeLesson(): void {
    this.reading?.gone.abort();
    this.reading = undefined;
  }

  private show(title: string, element: HTMLElement, scrolled = 0): void {
    document.title = title + " · distsim";
    if (element.isConnected) return;
    page.replaceChildren(element);
    scrollTo(0, scrolled);
  }
}

load().then((content) => {
  const site = new Site(content);
  history.scrollRestoration = "manual";
  addEventListener("hashchange", () => site.route());
  site.route();
}).catch((problem: unknown) => page.replaceChildren(complaint(location.protocol === "file:"
  ? "Browsers do not start the simulator from a local file. Put this folder on a web server, or run 'simctl serve'." : problem)));
