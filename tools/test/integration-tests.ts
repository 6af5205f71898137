/** The files of Vitest's `integration` project, which CI runs and `npm test` does not load. Each takes seconds, or has only slow tests. */
export const INTEGRATION_TESTS: readonly string[] = [
  // The fixtures of every release
  'src/stored/tests/{released-*,unchanged-steps,link-round-trip}',
  // Searches and random runs
  'src/app/parts/{checker/checker,workbench/{choices,description}}',
  'src/playback/explanation/{analysis/control-run,classic-experiments,effects,explanation,gist,independence,random-what-ifs,unusual-faults,present-tense,outcomes/{limitation,present,succession,violation}}',
  'src/protocols/{byzantine,facts,leases,linearizable,message-labels,narration,progress,protocols}',
  'src/protocols/{slow-link,sweep,traffic,wording-independence}',
  'src/protocols/{consensus/*,generals/{formulas,rules-off},multi-paxos/multi-paxos,paxos/search}',
  'src/protocols/{raft/{pairs,unexpected-messages},two-phase-commit/count}',
  'src/simulator/checker/{exhaustive/{breadth-first,message-set},results,search,timed/timed,wrong-step}',
  'tools/{checker,{exercises,mutations,recordings}/*}',
  // Sweeps of all lessons, protocols or notations
  'src/app/experiment/lab/{ask/questions,pacing,menu-sweep,scenario-claims,setup/paste/notations}',
  'src/app/{learn/{search/{query,relatives,sample-queries},task/task},parts/course/course-index}',
  'src/app/teach/{assign/student/{first-attempts,scorm,session},class/{screen,attacks/attacks},lectures/*/lecture-{handout,player}}',
  'src/app/{create/editor/demo-markdown,teach/lectures/content/item-parts}',
  'src/app/teach/{assign/student/edited-lectures,class/edited-in-class,lectures/{source/edited-passage,backup/backup-file}}',
  'src/course/{lecture/{file,students/students-lesson},lesson/{checks/check-claims,read},recording/reading/reader}',
  'src/playback/{lab/workload,links/short-link,player/{all-scenarios,live-stops,random-walk}}',
  'src/views/{figures/space-time/sequence/{examples,display},panels/pseudocode/trace}',
  'src/views/shared/value/{decided,every-picture.dom}',
  'tools/course/{algorithm,challenges,continue-in-lab,*figures,hints,holdings,message-faces,violations,weakened-runs}',
  'tools/course/picture-truth/random-runs',
  'tools/course/{action-words,operations-advice}',
  // Whole pages and all figures
  'src/app/{experiment/lab,learn/{practice,puzzles,task},parts/explanation,root,teach/lectures}/*.dom',
  'src/app/root/prerender/reference-pages',
  'src/app/{learn/{lesson/{lesson,screen-reader},summary/ending},parts/workbench/{offers,run-failure},root/home/*}.dom',
  'src/views/{figures/{figures,motion},panels/panels}.dom',
  // Processes, sandboxes and servers
  'src/app/create/editor/{check-text,hostile}',
  'src/node/cli/check-lecture',
  'src/course/exercise/sandbox/contained-program',
  'src/node/{class-server/sockets,cli/{exercise/run-stages,pdf-pages,project/{load-protocols,for-students}}}',
  'tools/{course/check-lessons,{package,recorder,test}/*}',
].map((pattern) => `${pattern}.test.{ts,tsx}`);
