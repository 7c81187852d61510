"""Turns the program's help texts into its manual page."""

import re
import textwrap


def escaped(text):
    return text.replace("\\", "\\e").replace("-", "\\-").replace("'", "\\(aq")


def paragraph(text):
    lines = textwrap.wrap(escaped(text.replace("`", "")), 110, break_long_words=False, break_on_hyphens=False)
    return "".join(re.sub(r"^\.", r"\\&.", line) + "\n" for line in lines)


def command_section(command):
    text = f".SS {escaped(command['usage'])}\n"
    text += ".PP\n".join(paragraph(part) for part in command["description"].split("\n\n"))
    for option in command["options"]:
        text += f".TP\n.B {escaped(option['names'])}\n{paragraph(option['text'])}"
    text += ".PP\nExamples:\n.RS\n.nf\n"
    for example in command["examples"]:
        text += f"# {escaped(example['comment'])}\n{escaped(example['command'])}\n"
    return text + f".fi\n.RE\n.PP\n{paragraph('Exit status: ' + command['statuses'])}"


def man_page(tables):
    return (
        '.\\" tests/docs/refresh generates this file from the help texts of the program.\n'
        '.TH KAFKASIM 1 "" kafkasim "User Commands"\n'
        ".SH NAME\nkafkasim \\- a deterministic simulator of an Apache Kafka cluster\n"
        ".SH SYNOPSIS\n.B kafkasim\n.I COMMAND\n.RI [ ARGUMENTS ]\n"
        f".SH DESCRIPTION\n{paragraph(tables['description'])}"
        f".SH COMMANDS\n{''.join(command_section(command) for command in tables['commands'])}"
        f".SH EXIT STATUS\n{paragraph(tables['statuses'])}"
        ".SH FILES\n"
        ".TP\n.I /usr/share/doc/kafkasim/docs\nThe manual.\n"
        ".TP\n.I /usr/share/kafkasim/scenarios\nThe lessons.\n"
        ".TP\n.I /usr/share/kafkasim/live/kafkasim\\-playground.html\nAll lessons in one HTML file that runs them.\n"
    )
