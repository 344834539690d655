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
    <release version="1.0.0" date="2027-01-05"/>
    <release version="0.29.0" date="2027-01-04"/>
    <release version="0.28.0" date="2027-01-04"/>
    <release version="0.27.0" date="2027-01-03"/>
    <release version="0.24.0" date="2027-01-01"/>
    <release version="0.23.0" date="2027-01-01"/>
    <release version="0.22.0" date="2027-01-01"/>
    <release version="0.21.0" date="2026-12-31"/>
    <release version="0.20.0" date="2026-12-31"/>
    <release version="0.19.0" date="2026-12-31"/>
    <release version="0.18.1" date="2026-12-31"/>
    <release version="0.18.0" date="2026-12-31"/>
    <release version="0.17.1" date="2026-12-31"/>
    <release version="0.17.0" date="2026-12-31"/>
    <release version="0.16.1" date="2026-12-30"/>
    <release version="0.16.0" date="2026-12-30"/>
    <release version="0.15.0" date="2026-12-30"/>
    <release version="0.14.0" date="2026-12-30"/>
    <release version="0.13.0" date="2026-12-29"/>
    <release version="0.12.0" date="2026-12-29"/>
    <release version="0.11.0" date="2026-12-29"/>
    <release version="0.10.0" date="2026-12-29"/>
    <release version="0.9.0" date="2026-12-29"/>
    <release version="0.8.1" date="2026-12-28"/>
    <release version="0.8.0" date="2026-12-28"/>
    <release version="0.7.0" date="2026-12-28"/>
    <release version="0.6.0" date="2026-12-28"/>
    <release version="0.5.0" date="2026-12-28"/>
    <release version="0.4.1" date="2026-12-28"/>
    <release version="0.4.0" date="2026-12-27"/>
    <release version="0.3.1" date="2026-12-27"/>
    <release version="0.3.0" date="2026-12-27"/>
    <release version="0.2.0" date="2026-12-25"/>
    <release version="0.1.0" date="2026-11-23"/>
  </releases>
</component>
