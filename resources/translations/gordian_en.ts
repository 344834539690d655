<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
<context>
    <name>CauseDetails</name>
    <message numerus="yes">
        <source>%n less likely cause(s)</source>
        <translation>
            <numerusform>%n less likely cause</numerusform>
            <numerusform>%n less likely causes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>FrameState</name>
    <message numerus="yes">
        <source>%n cause(s)</source>
        <translation>
            <numerusform>%n cause</numerusform>
            <numerusform>%n causes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n command(s)</source>
        <translation>
            <numerusform>%n command</numerusform>
            <numerusform>%n commands</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n node</numerusform>
            <numerusform>%n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <translation>
            <numerusform>%1 and %n more</numerusform>
            <numerusform>%1 and %n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>InspectorPage</name>
    <message numerus="yes">
        <source>%n read-only command(s)</source>
        <translation>
            <numerusform>%n read-only command</numerusform>
            <numerusform>%n read-only commands</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n check(s) without a result</source>
        <translation>
            <numerusform>%n check without a result</numerusform>
            <numerusform>%n checks without a result</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n check(s) passed</source>
        <translation>
            <numerusform>%n check passed</numerusform>
            <numerusform>%n checks passed</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>NodeRows</name>
    <message numerus="yes">
        <source>%n command(s) run</source>
        <translation>
            <numerusform>%n command run</numerusform>
            <numerusform>%n commands run</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>OverviewFormatter</name>
    <message numerus="yes">
        <source>Tolerates %n failure(s)</source>
        <translation>
            <numerusform>Tolerates %n failure</numerusform>
            <numerusform>Tolerates %n failures</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n day</numerusform>
            <numerusform>%n days</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n year(s)</source>
        <translation>
            <numerusform>%n year</numerusform>
            <numerusform>%n years</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n node</numerusform>
            <numerusform>%n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n difference(s)</source>
        <translation>
            <numerusform>%n difference</numerusform>
            <numerusform>%n differences</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n change(s)</source>
        <translation>
            <numerusform>%n change</numerusform>
            <numerusform>%n changes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Verdict</name>
    <message numerus="yes">
        <source>1 of %n cause(s)</source>
        <translation>
            <numerusform>1 of %n cause</numerusform>
            <numerusform>1 of %n causes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::AddNodesPanel</name>
    <message numerus="yes">
        <source>Add all (%n)</source>
        <translation>
            <numerusform>Add all (%n)</numerusform>
            <numerusform>Add all (%n)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) not added. %1</source>
        <translation>
            <numerusform>%n line not added. %1</numerusform>
            <numerusform>%n lines not added. %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::AnnotatedLines</name>
    <message numerus="yes">
        <source>%n line(s) omitted</source>
        <translation>
            <numerusform>%n line omitted</numerusform>
            <numerusform>%n lines omitted</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::ChangesBar</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n more</numerusform>
            <numerusform>%n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::ClusterDialogs</name>
    <message numerus="yes">
        <source>For %n day(s)</source>
        <translation>
            <numerusform>For %n day</numerusform>
            <numerusform>For %n days</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::ClusterRows</name>
    <message numerus="yes">
        <source>%n day(s) ago</source>
        <translation>
            <numerusform>%n day ago</numerusform>
            <numerusform>%n days ago</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n node</numerusform>
            <numerusform>%n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>and %n more</numerusform>
            <numerusform>and %n more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n day</numerusform>
            <numerusform>%n days</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::CollectPage</name>
    <message numerus="yes">
        <source>about %n second(s) left</source>
        <translation>
            <numerusform>about %n second left</numerusform>
            <numerusform>about %n seconds left</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>about %n minute(s) left</source>
        <translation>
            <numerusform>about %n minute left</numerusform>
            <numerusform>about %n minutes left</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Collecting from %n node(s)</source>
        <translation>
            <numerusform>Collecting from %n node</numerusform>
            <numerusform>Collecting from %n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n command(s) run</source>
        <translation>
            <numerusform>%n command run</numerusform>
            <numerusform>%n commands run</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::DetailList</name>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>and %n more</numerusform>
            <numerusform>and %n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::DiscoveredBar</name>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <translation>
            <numerusform>%1 and %n more</numerusform>
            <numerusform>%1 and %n more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Discovered %n more node(s), not diagnosed yet: %1</source>
        <translation>
            <numerusform>Discovered %n more node, not diagnosed yet: %1</numerusform>
            <numerusform>Discovered %n more nodes, not diagnosed yet: %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::DiscoveredPanel</name>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>and %n more</numerusform>
            <numerusform>and %n more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Discovered %n more node(s)</source>
        <translation>
            <numerusform>Discovered %n more node</numerusform>
            <numerusform>Discovered %n more nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Add %n node(s)</source>
        <translation>
            <numerusform>Add %n node</numerusform>
            <numerusform>Add %n nodes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::FileOpener</name>
    <message numerus="yes">
        <source>%n file(s)</source>
        <translation>
            <numerusform>%n file</numerusform>
            <numerusform>%n files</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::FixRunCard</name>
    <message numerus="yes">
        <source>Show all %n line(s)</source>
        <translation>
            <numerusform>Show %n line</numerusform>
            <numerusform>Show all %n lines</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::FixRunPanel</name>
    <message numerus="yes">
        <source>&amp;Apply %n step(s) on %1</source>
        <translation>
            <numerusform>&amp;Apply %n step on %1</numerusform>
            <numerusform>&amp;Apply %n steps on %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::GraphPanel</name>
    <message numerus="yes">
        <source>%n component(s)</source>
        <translation>
            <numerusform>%n component</numerusform>
            <numerusform>%n components</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::HostField</name>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n node</numerusform>
            <numerusform>%n nodes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::HostKeysPanel</name>
    <message numerus="yes">
        <source>%n unknown host key(s)</source>
        <translation>
            <numerusform>%n unknown host key</numerusform>
            <numerusform>%n unknown host keys</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>T&amp;rust %n and connect</source>
        <translation>
            <numerusform>T&amp;rust %n and connect</numerusform>
            <numerusform>T&amp;rust %n and connect</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::LogsPage</name>
    <message numerus="yes">
        <source>%Ln source(s)</source>
        <translation>
            <numerusform>%Ln source</numerusform>
            <numerusform>%Ln sources</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::MaintenanceFormatter</name>
    <message numerus="yes">
        <source>%n more item(s)</source>
        <translation>
            <numerusform>%n more item</numerusform>
            <numerusform>%n more items</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n check(s) passed</source>
        <translation>
            <numerusform>%n check passed</numerusform>
            <numerusform>%n checks passed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) left</source>
        <translation>
            <numerusform>%n day left</numerusform>
            <numerusform>%n days left</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n year(s) left</source>
        <translation>
            <numerusform>%n year left</numerusform>
            <numerusform>%n years left</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The latest snapshot is %n day(s) old</source>
        <translation>
            <numerusform>The latest snapshot is %n day old</numerusform>
            <numerusform>The latest snapshot is %n days old</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::MatchList</name>
    <message numerus="yes">
        <source>%Ln matching line(s)</source>
        <translation>
            <numerusform>%Ln matching line</numerusform>
            <numerusform>%Ln matching lines</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>in %Ln source(s)</source>
        <translation>
            <numerusform>in %Ln source</numerusform>
            <numerusform>in %Ln sources</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::NodeOperations</name>
    <message numerus="yes">
        <source>The watched issues on %1 are resolved. Remaining: %n pre-existing issue(s).</source>
        <translation>
            <numerusform>The watched issues on %1 are resolved. Remaining: %n pre-existing issue.</numerusform>
            <numerusform>The watched issues on %1 are resolved. Remaining: %n pre-existing issues.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::NodesPanel</name>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n node</numerusform>
            <numerusform>%n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Collect again from %n node(s)</source>
        <translation>
            <numerusform>&amp;Collect again from %n node</numerusform>
            <numerusform>&amp;Collect again from %n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Connect to %n node(s) and collect</source>
        <translation>
            <numerusform>&amp;Connect to %n node and collect</numerusform>
            <numerusform>&amp;Connect to %n nodes and collect</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::OverviewPage</name>
    <message numerus="yes">
        <source>Show %n identical setting(s)</source>
        <translation>
            <numerusform>Show %n identical setting</numerusform>
            <numerusform>Show %n identical settings</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::PastedTextView</name>
    <message numerus="yes">
        <source>%n line(s)</source>
        <translation>
            <numerusform>%n line</numerusform>
            <numerusform>%n lines</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n step(s) in total</source>
        <translation>
            <numerusform>%n step in total</numerusform>
            <numerusform>%n steps in total</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::RecentPanel</name>
    <message numerus="yes">
        <source>Show all %n case(s)</source>
        <translation>
            <numerusform>Show %n case</numerusform>
            <numerusform>Show all %n cases</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::RestartBar</name>
    <message numerus="yes">
        <source>%n recorded exit(s)</source>
        <translation>
            <numerusform>%n recorded exit</numerusform>
            <numerusform>%n recorded exits</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::ScheduledChecks</name>
    <message numerus="yes">
        <source>%1 (and %n more)</source>
        <translation>
            <numerusform>%1 (and %n more)</numerusform>
            <numerusform>%1 (and %n more)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::SourceModel</name>
    <message numerus="yes">
        <source>%Ln matching line(s)</source>
        <translation>
            <numerusform>%Ln matching line</numerusform>
            <numerusform>%Ln matching lines</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::StepsSidebar</name>
    <message numerus="yes">
        <source>Collect again afterward: the cause and %n symptom(s) should be resolved.</source>
        <translation>
            <numerusform>Collect again afterward: the cause and %n symptom should be resolved.</numerusform>
            <numerusform>Collect again afterward: the cause and %n symptoms should be resolved.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::TimelinePage</name>
    <message numerus="yes">
        <source>%n earlier event(s)</source>
        <translation>
            <numerusform>%n earlier event</numerusform>
            <numerusform>%n earlier events</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::VerdictBanner</name>
    <message numerus="yes">
        <source>%n cause(s) ruled out</source>
        <translation>
            <numerusform>%n cause ruled out</numerusform>
            <numerusform>%n causes ruled out</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::WatchBar</name>
    <message numerus="yes">
        <source>Still unhealthy at check %1: %n issue(s).</source>
        <translation>
            <numerusform>Still unhealthy at check %1: %n issue.</numerusform>
            <numerusform>Still unhealthy at check %1: %n issues.</numerusform>
        </translation>
    </message>
</context>
</TS>
