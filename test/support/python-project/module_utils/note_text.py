def line(text):
    return text + '\n'
