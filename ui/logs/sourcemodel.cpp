// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "logs/sourcemodel.h"

#include "shared/labels.h"

namespace gordian::ui {

int SourceModel::addItem(int parent, const QString &title)
{
    const int id = int(m_items.size());
    Item &added = m_items.emplace_back();
    added.title = title;
    added.parent = parent;
    added.row = int(m_items.at(parent).children.size());
    m_items[parent].children.append(id);
    return id;
}

void SourceModel::setSources(const QVector<LogSource> &sources, const QVector<SourceMatches> &matches)
{
    beginResetModel();
    m_items = QVector<Item>(1);
    const LogSource *previous = nullptr;
    int node = 0;
    int group = 0;
    for (int number = 0; number < sources.size(); ++number) {
        const LogSource &source = sources.at(number);
        const int lines = matches.value(number).lines;
        if (!matches.isEmpty() && lines == 0) {
            continue;
        }
        const bool isNewNode = !previous || previous->node != source.node;
        if (isNewNode) {
            node = addItem(0, source.nodeName);
        }
        if (isNewNode || previous->component != source.component) {
            group = source.component.isEmpty() ? node : addItem(node, source.componentName);
        }
        const int leaf = addItem(group, source.title);
        m_items[leaf].source = number;
        m_items[leaf].kind = source.kind;
        for (int id = leaf; id >= 0; id = m_items.at(id).parent) {
            m_items[id].bytes += source.section.length;
            m_items[id].matches += lines;
        }
        previous = &source;
    }
    endResetModel();
}

QModelIndex SourceModel::indexOfItem(qsizetype id) const
{
    return id > 0 && id < m_items.size() ? createIndex(m_items.at(id).row, 0, quintptr(id)) : QModelIndex();
}

QModelIndex SourceModel::indexOfSource(int source) const
{
    return indexOfItem(std::ranges::find(m_items, source, &Item::source) - m_items.cbegin());
}

QModelIndex SourceModel::index(int row, int column, const QModelIndex &parent) const
{
    return column == 0 ? indexOfItem(item(parent).children.value(row)) : QModelIndex();
}

QModelIndex SourceModel::parent(const QModelIndex &child) const
{
    return indexOfItem(item(child).parent);
}

QVariant SourceModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid()) {
        return {};
    }
    const Item &shown = item(index);
    switch (role) {
    case Qt::DisplayRole:
        return shown.title;
    case Qt::ToolTipRole:
        return safeToolTip(shown.title);
    case Qt::AccessibleDescriptionRole:
        return shown.matches > 0 ? tr("%Ln matching line(s)", nullptr, shown.matches) : QString();
    default:
        return {};
    }
}

} // namespace gordian::ui
