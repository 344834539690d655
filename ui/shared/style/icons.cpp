// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/style/icons.h"

#include <QFile>
#include <QIconEngine>
#include <QPainter>
#include <QPixmapCache>
#ifdef QT_SVG_LIB
#include <QSvgRenderer>
#endif

namespace gordian::ui {

namespace {

/// Renders on demand: most icons are never shown in most of their modes and sizes.
class TintedIconEngine : public QIconEngine {
public:
    TintedIconEngine(QString name, const QPalette &palette) : m_name(std::move(name)), m_palette(palette) { }

    QIconEngine *clone() const override { return new TintedIconEngine(m_name, m_palette); }
    QPixmap pixmap(const QSize &size, QIcon::Mode mode, QIcon::State) override
    {
        const QColor color = m_palette.color(mode == QIcon::Disabled ? QPalette::Disabled : QPalette::Active,
                                             QPalette::ButtonText);
        if (size.isEmpty()) {
            return {};
        }
        const int side = std::min(size.width(), size.height());
        QPixmap padded(size);
        padded.fill(Qt::transparent);
        QPainter(&padded).drawPixmap((size.width() - side) / 2, (size.height() - side) / 2,
                                     iconPixmap(m_name, side, color, 1));
        return padded;
    }
    void paint(QPainter *painter, const QRect &bounds, QIcon::Mode mode, QIcon::State state) override
    {
        painter->drawPixmap(bounds,
                            pixmap(bounds.size() * painter->device()->devicePixelRatioF(), mode, state));
    }

private:
    QString m_name;
    QPalette m_palette;
};

} // namespace

QPixmap iconPixmap(const QString &name, int side, const QColor &color, qreal pixelRatio)
{
    const QString key =
        QStringLiteral("gordian/%1/%2/%3/%4").arg(name, color.name()).arg(side).arg(pixelRatio);
    if (QPixmap cached; QPixmapCache::find(key, &cached)) {
        return cached;
    }
    QPixmap pixmap(qRound(side * pixelRatio), qRound(side * pixelRatio));
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
#ifdef QT_SVG_LIB
    if (QFile file(QLatin1String(":/gordian/icons/") + name + QLatin1String(".svg"));
        file.open(QIODevice::ReadOnly)) {
        QSvgRenderer(file.readAll().replace("currentColor", color.name().toLatin1())).render(&painter);
    }
#else
    const QImage drawn(QLatin1String(":/gordian/icons/") + name + QLatin1String(".png"));
    painter.drawImage(0, 0, drawn.scaled(pixmap.size(), Qt::IgnoreAspectRatio, Qt::SmoothTransformation));
    if (name != QLatin1String("gordian")) { // only this icon has fixed colors
        painter.setCompositionMode(QPainter::CompositionMode_SourceIn);
        painter.fillRect(pixmap.rect(), color);
    }
#endif
    painter.end();
    pixmap.setDevicePixelRatio(pixelRatio);
    QPixmapCache::insert(key, pixmap);
    return pixmap;
}

QIcon actionIcon(const QString &name, const QPalette &palette)
{
    return QIcon(new TintedIconEngine(name, palette));
}

QIcon programIcon()
{
#ifdef QT_SVG_LIB
    return QIcon(QStringLiteral(":/gordian/icons/gordian.svg"));
#else
    return QIcon(QStringLiteral(":/gordian/icons/gordian.png"));
#endif
}

} // namespace gordian::ui
