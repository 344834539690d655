<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>io.github.gordian.Gordian</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>Apache-2.0</project_license>
  <name>Gordian</name>
  <summary>Find the root cause of Kubernetes cluster failures</summary>
  <summary xml:lang="ru">Поиск первопричины сбоев кластера Kubernetes</summary>
  <developer_name>The Gordian authors</developer_name>
  <description>
    <p>
      Gordian connects to nodes over SSH, so it works when the API server is down. It collects evidence with read-only
      commands, shows component health in a graph, identifies the root cause with supporting evidence, and exports a report.
    </p>
  </description>
  <launchable type="desktop-id">io.github.gordian.Gordian.desktop</launchable>
  <provides>
    <binary>gordian</binary>
    <binary>gordianctl</binary>
  </provides>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="1.2.0" date="2027-01-09"/>
    <release version="1.1.0" date="2027-01-09"/>
    <release version="1.0.0" date="2027-01-05"/>
  </releases>
</component>
