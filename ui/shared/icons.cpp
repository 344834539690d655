// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/icons.h"

#include <QFile>
#include <QPainter>
#ifdef QT_SVG_LIB
#include <QSvgRenderer>
#endif

namespace gordian::ui {

QPixmap iconPixmap(const QString &name, int side, const QColor &color, qreal pixelRatio)
{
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
    return pixmap;
}

QIcon actionIcon(const QString &name, const QPalette &palette)
{
    QIcon icon;
    for (const qreal ratio : {1.0, 2.0}) {
        for (const int side : {16, 20}) {
            icon.addPixmap(iconPixmap(name, side, palette.color(QPalette::ButtonText), ratio));
            icon.addPixmap(
                iconPixmap(name, side, palette.color(QPalette::Disabled, QPalette::ButtonText), ratio),
                QIcon::Disabled);
            icon.addPixmap(iconPixmap(name, side, palette.color(QPalette::HighlightedText), ratio),
                           QIcon::Selected);
        }
    }
    return icon;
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
